<?xml version="1.0" encoding="utf-8"?>
<feed xmlns="http://www.w3.org/2005/Atom" xml:lang="{{ ui.language.tag() }}">
  <id>{{ id }}</id>
  <title>{{ title }} – kreisnetz</title>
  <updated>{{ updated }}</updated>
  <link href="{{ ui.absolute(ui.same_at(ui.path.trim_end_matches(".atom"))) }}"/>
  <link rel="self" href="{{ ui.absolute(ui.same_at(ui.path)) }}"/>
  {%- for item in items %}
  <entry xml:lang="{{ item.lang }}">
    <id>urn:kreisnetz:{{ item.id }}</id>
    <title>{{ item.title }}</title>
    <author><name>{{ item.author }}</name></author>
    <updated>{{ item.updated }}</updated>
    <link href="{{ ui.absolute(item.href) }}"/>
    {%- if let Some(summary) = item.summary %}
    <summary>{{ summary }}</summary>
    {%- endif %}
  </entry>
  {%- endfor %}
</feed>
