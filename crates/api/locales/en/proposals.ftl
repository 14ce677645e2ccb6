# Proposals: the forms, their errors, the pages that follow, the command line.
form-title-asset = Pass something on
form-title-adoption = Report a use
form-title-request = Ask for help
form-tabs = What would you like to contribute?
form-about = This is about:
form-solution = Which solution do we use?
form-solution-hint = Search for its name and choose the solution from the list.
form-solution-none = No solution of another county was found. Try another word.
form-label-name = What is it called?
form-hint-name = At most 100 characters. Please write all texts in German.
form-label-summary = What is it about, in one sentence?
form-hint-summary = 20 to 150 characters. This is what the search shows.
form-label-description = What should other counties know about it?
form-hint-description = How it came about, what works well, what was difficult. At least 150 characters, about three sentences.
form-label-type = What does a county get that adopts it?
form-hint-type = Choose what fits best. You can send files by email afterwards.
form-label-topics = Which field of action does it belong to?
form-hint-topics = At most three.
form-label-their-costs = What does it cost another county?
form-hint-their-costs = Optional. An estimate helps more than no figure. If it is free, say so in the text.
form-label-our-costs = What does it cost us?
form-hint-our-costs = { form-hint-their-costs }
form-label-contact = Whom may other counties ask?
form-hint-contact = Entries are public and stay so. Please name an office such as "Fachdienst Verkehr", not a person.
form-label-stage = How far have we got?
form-hint-stage = Others also learn from mere interest, or from a use that has ended.
form-label-since = Since when?
form-hint-since = If you do not know the day, the first of the month will do.
form-label-model = How is it run?
form-hint-model = Optional. Leave it open if you do not know.
form-label-lessons = What is our experience?
form-hint-lessons = Optional. What works well, what was difficult. At most 2,000 characters, in German.
form-label-subject = What do you need help with?
form-hint-subject = A few words are enough. Please write all texts in German.
form-label-need = What exactly do you need?
form-hint-need = What you plan to do and what is missing so far. At most 2,000 characters.
form-label-forms = What kind of help would you like?
form-hint-forms = You may tick several.
form-label-deadline = Until when are you looking?
form-hint-deadline = At most one year. After that the search no longer shows the request.
form-part-what = What for
form-part-eur = Euros, gross
form-part-basis = How often
form-part-confidence = How certain
form-part-role = Office
form-part-email = Email of the office
form-cost-row = Cost { $value }
form-choose = Please choose
form-more-costs = More costs
form-save = Send proposal
form-then = What happens next
form-then-text =
    The proposal stays within our administration.
    The office that looks after kreisnetz here reads it and gets back to you.
    Others see it only once the county has signed it.
form-user = Signed in as { $value }. Your name is stored with the proposal in case of questions, but not published.
form-request-summary = We are looking for support with "{ $title }".
form-request-same = We have the same need and would like to coordinate with other counties.

form-mistakes =
    { $value ->
        [one] One answer needs attention
       *[other] { $value } answers need attention
    }
form-missing = This answer is still missing.
form-problem-text_too_short = Please write at least { $limit } characters; you have { $actual }.
form-problem-text_too_long = Please shorten this to { $limit } characters; you have { $actual }.
form-problem-list_too_long = Please tick at most { $limit }.
form-problem-bad_euro = Please write an amount such as 4800 or 4800.50.
form-problem-bad_email = Please write an address such as verkehr@kreis.example.
form-problem-person_mailbox = "{ $actual }" looks like a person. Please name a mailbox of the office.
form-problem-bad_date = Please write a date such as 1 Mar 2026.
form-problem-date_in_future = The day must not be in the future.
form-problem-date_passed = This day has already passed.
form-problem-date_too_far = The day must be at most one year ahead.
form-problem-phone_in_text = "{ $actual }" looks like a telephone number. Please remove it from the text.
form-unsaved = Not saved yet
form-full = Too many proposals are waiting. Please tell the office that looks after kreisnetz here, and save again later. Your answers are still in the form.
form-failed = A technical error occurred. Please tell the IT department, and save again later. Your answers are still in the form.

form-thanks = Thank you, your proposal is saved
form-thanks-text =
    Nothing is published yet. The office that looks after kreisnetz here reads the proposal and gets back to you if anything is missing. You can also send files and changes there.
    A proposal that is not taken is deleted after 90 days.
form-reported = This use has already been reported
form-reported-text = Our county already has an entry about it. If something has changed, please write to the office that looks after kreisnetz here.
form-mailbox = Contact:
form-home = To the start page
form-refused = The request was not accepted
form-refused-login =
    You have to be signed in to make a proposal.
    For the IT department: the web server must send exactly one Remote-User header with the login name.
form-refused-host =
    Proposals cannot be saved at this address.
    For the IT department: the web server must pass on the Host header, and the name must be in web.allowed_hosts.
form-refused-origin =
    The form could not be verified as coming from this site and was not saved.
    For the IT department: Origin must match Host, including the port. The web server must not set Referrer-Policy: no-referrer here.
form-refused-body = The form arrived incomplete or with files. Please go back in your browser and save again.
form-refused-size = The answers are too long. Please go back in your browser and shorten the text.
form-refused-method = Please use the form under "Contribute".

status-proposals = Proposals
status-proposals-waiting = { $count } waiting
proposals-waiting = Proposals from staff that are waiting: { $count }
proposals-item = { $slug }: "{ $title }" ({ $kind }) by { $author }, to be deleted on { $expires }
proposals-next =
    Read:    kreisnetz draft take { $slug } --dry-run
    Take:    kreisnetz draft take { $slug }
    Discard: kreisnetz draft discard { $slug }
proposal-heading = Proposed by { $author } on { $proposed } ({ $kind })
proposal-discard-question = Delete the proposal for good? [y/N]
proposal-discarded = Proposal discarded: { $slug }
proposal-open = Still to be answered (the draft lists the allowed values above each line):
proposal-open-field = line { $line }: { $label } ({ $key })
proposal-next = Next: edit { $path }, then kreisnetz publish { $slug }
error-not_found-proposal = there is no proposal "{ $proposal }"
error-too_large-proposals = { $limit } proposals are already waiting
hint-exists-proposal = choose another name: kreisnetz draft take { $proposal } --as NAME
error-usage-join_closed = { $ref } is not an open support request. To list them: kreisnetz list --kind support-request
error-usage-join_own = you already ask for this in { $ref }; edit that entry instead
