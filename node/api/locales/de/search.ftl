search-corrected = Auch gesucht: { $words }.
search-hidden = { $count } abgelaufen (--all).
search-in-document = im Dokument: { $words }
search-none = Kein Treffer.
search-none-filtered = Kein Treffer mit diesen Filtern.
search-only-weak = Kein eindeutiger Treffer.
search-word = „{ $word }“
