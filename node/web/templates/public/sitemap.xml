<?xml version="1.0" encoding="utf-8"?>
<{{ elements.0 }} xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
{%- for url in urls %}
<{{ elements.1 }}><loc>{{ url }}</loc></{{ elements.1 }}>
{%- endfor %}
</{{ elements.0 }}>
