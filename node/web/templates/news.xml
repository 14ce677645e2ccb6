<?xml version="1.0" encoding="utf-8"?>
<feed xmlns="http://www.w3.org/2005/Atom" xml:lang="{{ ui.language.tag() }}">
  <id>urn:kreisnetz:{{ ui.own_id() }}:news</id>
  <title>{{ ui.say(msg!("web-news")) }} – kreisnetz</title>
  <author><name>{{ ui.own_name() }}</name></author>
  <updated>{{ updated }}</updated>
  <link href="{{ ui.to("/new") }}"/>
  <link rel="self" href="{{ ui.to("/new.atom") }}"/>
  {%- for message in messages %}
  <entry>
    <id>urn:kreisnetz:{{ ui.own_id() }}:news:{{ message.id }}</id>
    <title>{{ message.label }}: {{ message.title }}</title>
    <updated>{{ message.at }}</updated>
    <link href="{{ message.href }}"/>
    <summary>{{ message.text }}</summary>
  </entry>
  {%- endfor %}
</feed>
