<?xml version="1.0" encoding="utf-8"?>
<OpenSearchDescription xmlns="http://a9.com/-/spec/opensearch/1.1/">
  <ShortName>kreisnetz</ShortName>
  <Description>{{ ui.say(msg!("web-start-lead")) }}</Description>
  <InputEncoding>UTF-8</InputEncoding>
  <Url type="text/html" template="{{ ui.url("/entries") }}?q={searchTerms}"/>
  <Url type="application/atom+xml" template="{{ ui.url("/entries.atom") }}?q={searchTerms}"/>
</OpenSearchDescription>
