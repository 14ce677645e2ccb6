<?xml version="1.0" encoding="utf-8"?>
<feed xmlns="http://www.w3.org/2005/Atom" xml:lang="{{ ui.language.tag() }}">
  <id>{{ id }}</id>
  <title>{{ title }} – kreisnetz</title>
  <updated>{{ updated }}</updated>
  <link href="{{ ui.absolute(ui.same_at(ui.path.trim_end_matches(".atom"))) }}"/>
  <link rel="self" href="{{ ui.absolute(ui.same_at(ui.path)) }}"/>
  {%- for hit in hits %}
  <entry xml:lang="{{ hit.entry.lang }}">
    <id>urn:kreisnetz:entry:{{ hit.entry.publisher.id }}:{{ hit.entry.reference }}</id>
    <title>{{ self::line(hit.entry.title) }}</title>
    <author><name>{% if let Some(mirror) = hit.entry.mirror %}{{ self::line(mirror.source) }}{% else %}{{ self::line(hit.entry.publisher.name) }}{% endif %}</name></author>
    <updated>{{ hit.entry.updated }}</updated>
    <link href="{{ ui.absolute(ui.entry_href(hit.entry.reference)) }}"/>
    {%- if let Some(summary) = hit.entry.summary %}
    <summary>{{ self::line(summary) }}</summary>
    {%- endif %}
  </entry>
  {%- endfor %}
</feed>
