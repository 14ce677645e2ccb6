# What surrounds answers, and questions.

failure-first = error: { $text }
failure-more = {"       "}{ $text }
failure-hint = hint: { $text }
failure-help = help: kreisnetz help { $topic }
failure-code = [{ $slug }, exit { $exit }]
mark-error = error
mark-warning = warning
mark-note = note

note-row = row { $row } of "{ $list }" is { $ref }
note-store = note: the node is not running; data as of { $as_of }
note-line = note: { $text }
instant-today = today, { $time }
instant-yesterday = yesterday, { $time }
instant-day = { $day }, { $time }
ago-seconds = { $count } s ago
ago-minutes = { $count } min ago
ago-hours = { $count } h ago
ago-days =
    { $count ->
        [one] { $count } day ago
       *[other] { $count } days ago
    }
ago-weeks =
    { $count ->
        [one] { $count } week ago
       *[other] { $count } weeks ago
    }
ago-months =
    { $count ->
        [one] { $count } month ago
       *[other] { $count } months ago
    }
ago-years =
    { $count ->
        [one] { $count } year ago
       *[other] { $count } years ago
    }

prompt = ? { $text }
init-begin = A few questions, about 2 minutes. Nothing is written before the last answer.
init-county = County (name or AGS):
init-name = Name of the municipality:
init-contact = Role mailbox:
init-proxy = Proxy on the way to the internet, such as http://proxy.intern:3128 (empty: as the environment says, none: no proxy):
init-for = For: { $name }, { $land }, AGS { $ags }
init-plan = Next: config.toml, the node's keys, and your recovery sheet. Go on? [Y/n]
init-copied = Written down? Press Enter, and it disappears.
init-group = Group { $group } of the key:
init-group-wrong = That does not match. Press Enter to see the key again, and correct your copy.
init-unchanged = note: this identity is there already; nothing was changed

config-ok = The settings are in order.
config-set = { $key } is now { $value }. Undo: kreisnetz config set { $key } { $before }
config-set-reload = A running node takes it over on SIGHUP: sudo systemctl reload kreisnetz
config-set-restart = A running node takes it over when it is restarted: sudo systemctl restart kreisnetz
config-set-but = note: the node does not start with these settings: { $why }
config-would-set = Would set { $key } to { $value } (now { $before }). Nothing was written.

publish-go-on = This will be signed and published in the name of your county; copies cannot be called back. Sign it? [y/N]
withdraw-go-on = Everybody will see that it was withdrawn; copies that others have stay with them. Sign it? [y/N]
adopt-go-on = Everybody will see what your county does with it. Sign it? [y/N]
acknowledge-go-on = Acknowledge them? [y/N]


error-usage-name_invalid = "{ $value }" is not a name for { $flag }
error-usage-name_alike = "{ $name }" could be taken for { $county }
error-usage-name_needless = a county is called as the official list calls it; --name is for municipalities
hint-usage-name_invalid = 3 to 100 characters of Latin script in one line
hint-usage-name_alike = choose a name that says what you are: Stadt …, Zweckverband …, … GmbH
