# Error layout, notes, relative times and prompts.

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
init-begin = Setup takes about 2 minutes. Nothing is saved until the last question.
init-sheet-option = At the end, you copy a recovery key from the screen by hand. To print it instead, press Ctrl-C now and add --sheet FILE.html to the command
init-county = County (name or AGS):
init-name = Name of the municipality:
init-contact = Role mailbox:
init-proxy = Proxy for outbound connections, such as http://proxy.intern:3128 (empty: use the environment, none: no proxy):
init-for = For: { $name }, { $land }, AGS { $ags }
init-plan = This creates config.toml, the node's keys and your recovery sheet. Continue? [Y/n]
init-copied = Written down? Press Enter to hide the key.
init-group = Group { $group } of the key:
init-group-wrong = That does not match. Press Enter to see the key again, and correct your copy.
init-unchanged = note: this identity already exists; nothing was changed

config-ok = The settings are valid.
config-set = { $key } is now { $value }. Undo: kreisnetz config set { $key } { $before }
config-set-reload = To apply it, reload the node: sudo systemctl reload kreisnetz
config-set-restart = To apply it, restart the node: sudo systemctl restart kreisnetz
config-set-but = note: the node will not start with these settings: { $why }
config-would-set = Would set { $key } to { $value } (now { $before }). Nothing was written.

publish-go-on = This will be signed and published on behalf of your county. Copies held by others cannot be retracted. Sign it? [y/N]
withdraw-go-on = The withdrawal will be public, and others keep their copies. Sign it? [y/N]
adopt-go-on = This adoption will be published on behalf of your county. Sign it? [y/N]
acknowledge-go-on = Acknowledge them? [y/N]

error-usage-name_invalid = "{ $value }" is not a valid name for { $flag }
error-usage-name_alike = "{ $name }" could be mistaken for { $county }
error-usage-name_needless = counties use their name from the official list; --name is only for municipalities
hint-usage-name_invalid = use 3 to 100 characters in Latin script, on one line
hint-usage-name_alike = choose a name that includes your legal form: Stadt …, Zweckverband …, … GmbH
