# Vorschläge: die Formulare, ihre Fehler, die Seiten danach, die Kommandozeile.
form-title-asset = Etwas weitergeben
form-title-adoption = Nutzung melden
form-title-request = Hilfe suchen
form-tabs = Was möchten Sie beitragen?
form-about = Es geht um:
form-solution = Welche Lösung nutzen wir?
form-solution-hint = Suchen Sie nach dem Namen und wählen Sie die Lösung aus der Liste.
form-solution-none = Keine Lösung eines anderen Kreises gefunden. Versuchen Sie es mit einem anderen Wort.
form-label-name = Wie heißt es?
form-hint-name = Höchstens 100 Zeichen.
form-label-summary = Worum geht es, in einem Satz?
form-hint-summary = 20 bis 150 Zeichen. So steht es in der Suche.
form-label-description = Was sollten andere Kreise darüber wissen?
form-hint-description = Wie es entstand, was gut läuft, was schwierig war. Mindestens 150 Zeichen, also etwa drei Sätze.
form-label-type = Was bekommt ein Kreis, der es übernimmt?
form-hint-type = Wählen Sie, was am besten passt. Dateien reichen Sie nach dem Absenden per E-Mail nach.
form-label-topics = Zu welchem Handlungsfeld gehört es?
form-hint-topics = Höchstens drei.
form-label-their-costs = Was kostet es einen anderen Kreis?
form-hint-their-costs = Freiwillig. Eine Schätzung hilft mehr als keine Zahl. Ist es kostenlos, schreiben Sie das in den Text.
form-label-our-costs = Was kostet es uns?
form-hint-our-costs = { form-hint-their-costs }
form-label-contact = Wen dürfen andere Kreise fragen?
form-hint-contact = Einträge sind öffentlich und bleiben es. Nennen Sie deshalb keine Person, sondern eine Stelle wie „Fachdienst Verkehr“.
form-label-stage = Wie weit sind wir?
form-hint-stage = Auch Interesse oder ein beendeter Einsatz ist für andere aufschlussreich.
form-label-since = Seit wann ist das so?
form-hint-since = Wenn Sie den Tag nicht wissen, genügt der Monatserste.
form-label-model = Wie wird es betrieben?
form-hint-model = Freiwillig. Lassen Sie es offen, wenn Sie es nicht wissen.
form-label-lessons = Welche Erfahrungen haben wir gemacht?
form-hint-lessons = Freiwillig. Was gut läuft, was schwierig war. Höchstens 2000 Zeichen.
form-label-subject = Wozu suchen Sie Hilfe?
form-hint-subject = Wenige Worte genügen, etwa „Wohngeldantrag online“.
form-label-need = Was brauchen Sie genau?
form-hint-need = Was Sie vorhaben und woran es bisher fehlt. Höchstens 2000 Zeichen.
form-label-forms = Welche Hilfe wünschen Sie sich?
form-hint-forms = Sie können mehreres ankreuzen.
form-label-deadline = Bis wann suchen Sie?
form-hint-deadline = Höchstens ein Jahr. Danach erscheint das Gesuch nicht mehr in der Suche.
form-part-what = Wofür
form-part-eur = Euro brutto
form-part-basis = Wie oft
form-part-confidence = Wie sicher
form-part-role = Stelle
form-part-email = E-Mail der Stelle
form-cost-row = Kosten { $value }
form-choose = Bitte wählen
form-more-costs = Weitere Kosten
form-save = Vorschlag absenden
form-then = Was dann geschieht
form-then-text =
    Der Vorschlag bleibt im Haus.
    Die Stelle, die kreisnetz bei uns betreut, liest ihn und fragt bei Ihnen nach.
    Erst mit der Unterschrift des Kreises sehen ihn andere.
form-user = Angemeldet als { $value }. Ihr Name wird für Rückfragen mit dem Vorschlag gespeichert, aber nicht veröffentlicht.
form-request-summary = Wir suchen Unterstützung zum Thema „{ $title }“.
form-request-same = Wir haben denselben Bedarf und möchten uns mit anderen Kreisen abstimmen.

form-mistakes =
    { $value ->
        [one] Eine Angabe passt noch nicht
       *[other] { $value } Angaben passen noch nicht
    }
form-missing = Diese Angabe fehlt noch.
form-problem-text_too_short = Es sind erst { $actual } Zeichen. Bitte schreiben Sie mindestens { $limit }.
form-problem-text_too_long = Es sind { $actual } Zeichen. Bitte kürzen Sie auf { $limit }.
form-problem-list_too_long = Bitte kreuzen Sie höchstens { $limit } an.
form-problem-bad_euro = Bitte schreiben Sie einen Betrag wie 4800 oder 4.800,50.
form-problem-bad_email = Bitte schreiben Sie eine Adresse wie verkehr@kreis.example.
form-problem-person_mailbox = „{ $actual }“ sieht nach einer Person aus. Bitte nennen Sie ein Postfach der Stelle.
form-problem-bad_date = Bitte schreiben Sie ein Datum wie 01.03.2026.
form-problem-date_in_future = Der Tag darf nicht in der Zukunft liegen.
form-problem-date_passed = Dieser Tag ist schon vorbei.
form-problem-date_too_far = Der Tag darf höchstens ein Jahr in der Zukunft liegen.
form-problem-phone_in_text = „{ $actual }“ sieht nach einer Telefonnummer aus. Bitte nehmen Sie sie aus dem Text.
form-unsaved = Noch nicht gespeichert
form-full = Es warten schon zu viele Vorschläge. Bitte informieren Sie die Stelle, die kreisnetz bei uns betreut, und speichern Sie später noch einmal. Ihre Angaben stehen noch im Formular.
form-failed = Es gab eine technische Störung. Bitte informieren Sie die IT und speichern Sie später noch einmal. Ihre Angaben stehen noch im Formular.

form-thanks = Vielen Dank, Ihr Vorschlag ist gespeichert
form-thanks-text =
    Veröffentlicht ist noch nichts. Die Stelle, die kreisnetz bei uns betreut, liest den Vorschlag und fragt bei Ihnen nach, wenn etwas fehlt. Dorthin können Sie auch Dateien und Änderungen schicken.
    Wird der Vorschlag nicht übernommen, wird er nach 90 Tagen gelöscht.
form-reported = Diese Nutzung ist schon gemeldet
form-reported-text = Unser Kreis hat dazu bereits einen Eintrag. Hat sich etwas geändert, schreiben Sie bitte der Stelle, die kreisnetz bei uns betreut.
form-mailbox = Kontakt:
form-home = Zur Startseite
form-refused = Die Anfrage wurde nicht angenommen
form-refused-login =
    Für einen Vorschlag müssen Sie angemeldet sein.
    Für die IT: Der Webserver muss genau einen Header Remote-User mit dem Anmeldenamen senden.
form-refused-host =
    Unter dieser Adresse lassen sich keine Vorschläge speichern.
    Für die IT: Der Webserver muss den Header Host weitergeben, und der Name muss in web.allowed_hosts stehen.
form-refused-origin =
    Das Formular kam nicht erkennbar von dieser Seite und wurde nicht gespeichert.
    Für die IT: Origin muss zu Host passen, auch im Port. Der Webserver darf hier nicht Referrer-Policy: no-referrer setzen.
form-refused-body = Das Formular kam unvollständig oder mit Dateien an. Bitte gehen Sie im Browser zurück und speichern Sie noch einmal.
form-refused-size = Die Angaben sind zu lang. Bitte gehen Sie im Browser zurück und kürzen Sie den Text.
form-refused-method = Bitte verwenden Sie das Formular unter „Beitragen“.

status-proposals = Vorschläge
status-proposals-waiting = { $count } offen
proposals-waiting = Offene Vorschläge aus dem Haus: { $count }
proposals-item = { $slug }: „{ $title }“ ({ $kind }) von { $author }, wird am { $expires } gelöscht
proposals-next =
    Lesen:      kreisnetz entwurf übernehmen { $slug } --dry-run
    Übernehmen: kreisnetz entwurf übernehmen { $slug }
    Verwerfen:  kreisnetz entwurf verwerfen { $slug }
proposal-heading = Vorschlag von { $author } vom { $proposed } ({ $kind })
proposal-discard-question = Den Vorschlag endgültig löschen? [j/N]
proposal-discarded = Vorschlag verworfen: { $slug }
proposal-open = Noch zu beantworten (die erlaubten Werte stehen im Entwurf über der Zeile):
proposal-open-field = Zeile { $line }: { $label } ({ $key })
proposal-next = Weiter: { $path } bearbeiten, dann kreisnetz veröffentlichen { $slug }
error-not_found-proposal = Einen Vorschlag „{ $proposal }“ gibt es nicht
error-too_large-proposals = Es warten schon { $limit } Vorschläge
hint-exists-proposal = Wählen Sie einen anderen Namen: kreisnetz entwurf übernehmen { $proposal } --as NAME
error-usage-join_closed = { $ref } ist kein offenes Hilfegesuch. Die Gesuche nennt: kreisnetz liste --kind Hilfegesuch
error-usage-join_own = Sie suchen das bereits mit { $ref }. Ändern Sie bei Bedarf diesen Eintrag.
