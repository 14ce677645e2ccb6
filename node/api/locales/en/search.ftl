search-corrected = Also searched for { $words }.
search-hidden = { $count } expired (--all).
search-in-document = in the document: { $words }
search-none = No hit.
search-none-filtered = No hit with these filters.
search-only-weak = No close hit.
search-word = "{ $word }"
