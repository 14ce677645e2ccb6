# Mail from the node, its health check, and saved searches.

mail-subject-alert =
    { $first }{ $more ->
        [0] {""}
        [one] {" "}and one more message
       *[other] {" "}and { $more } more messages
    }
mail-subject-digest = Digest: news for our county
mail-subject-alarm = Urgent: another machine has signed with our key
mail-subject-health = The node reports a problem: { $checks }
mail-subject-test = Test message
mail-subject-lost = Messages may have been lost
mail-test = This message was sent by "kreisnetz doctor". No action is needed.
mail-lost = The file mail.json in the data folder was unreadable and has been replaced. Please check the disk and read the inbox: kreisnetz inbox
mail-outdated = This message was delayed and is now out of date. Please look at the current state.
mail-footer = This message was sent automatically by kreisnetz. Lines with a vertical bar may contain text from other publishers. Your IT department sets the recipients and the frequency.
mail-versions =
    { $before ->
        [none] Version { $after } is on offer.
       *[other] Version { $after } is on offer; our record says version { $before }.
    }
mail-hit = New hit for "{ $words }"
mail-more-hits = More new hits for "{ $words }": { $count }
mail-more-items = More messages that are not listed here: { $count }
mail-proposals =
    { $count ->
        [one] One proposal is
       *[other] { $count } proposals are
    } waiting for approval.
mail-hint = Next step: { $value }
mail-test-sent = the mail server accepted a test message; please look in these mailboxes: { $mailboxes }
mail-test-sendmail = the test ran outside the service's sandbox, in which the sendmail of Postfix and Exim does not work: kreisnetz help mail

part-mail = mail delivery
check-mail =
    { $cause ->
        [unreachable] the mail server is unreachable ({ $detail })
        [timeout] the mail server or sendmail does not respond in time
        [no_starttls] the mail server does not offer encryption (STARTTLS)
        [tls] the encrypted connection to the mail server failed ({ $detail })
        [certificate] this machine does not accept the certificate of the mail server ({ $detail })
        [other_certificate] the mail server shows another certificate than the one in mail.certificate
        [certificate_file] the file { $detail } is unreadable or contains no certificate
        [login_method] the mail server offers no login with a password (PLAIN or LOGIN), but only NTLM, Kerberos or none
        [login] the login at the mail server failed ({ $detail })
        [cleartext] the node sends no password to the mail server without encryption
        [password_file] the file { $detail } is unreadable or does not begin with name:password
        [settings] mail needs a valid setting { $detail }
        [sendmail] sendmail cannot be started ({ $detail })
        [refused] a message was not accepted ({ $detail })
       *[storage] mail delivery cannot read or store its data ({ $detail })
    }{ $waiting ->
        [0] {""}
        [one] ; 1 message is waiting
       *[other] ; { $waiting } messages are waiting
    }
check-mail-hint =
    { $cause ->
        [unreachable] check mail.relay and the firewall; to send a test: kreisnetz doctor
        [timeout] ask the operator of the mail server; about sendmail: kreisnetz help mail
        [no_starttls] use a port with STARTTLS, or in a trusted network: kreisnetz config set mail.tls false
        [tls] check the port in mail.relay: 465 uses TLS from the start, all others use STARTTLS
        [certificate] if it is self-signed or internal, save it as a PEM file and pin it: kreisnetz config set mail.certificate FILE; otherwise use the name from the certificate in mail.relay
        [other_certificate] ask the operator of the mail server whether it was renewed, then replace the file
        [certificate_file] save the certificate in PEM format, and make the file readable for the node's user
        [login_method] have the operator of the mail server allow basic authentication over TLS, or admit this machine by its address and empty mail.password_file
        [login] correct the name and password in the file named by mail.password_file, then: sudo systemctl reload kreisnetz
        [cleartext] kreisnetz config set mail.tls true
        [password_file] write one line name:password into it, and make it readable for the node's user
        [settings] kreisnetz config set { $detail } ADDRESS
        [sendmail] check the path in mail.relay
        [refused] check mail.to, mail.admins and mail.from, or ask the operator of the mail server: kreisnetz help mail
       *[storage] check the free space and the permissions in the data folder
    }
help-check-mail = The node could not deliver a message. It stays in mail.json in the data folder, also across a restart, and the node keeps trying; after `sudo systemctl reload kreisnetz` it tries at once. `kreisnetz doctor` sends a test message. The sendmail of Postfix and Exim does not work in the service's sandbox: set mail.relay to localhost:25 and mail.tls to false instead. To discard waiting messages, stop the node and delete mail.json.
problem-config_wrong_relay = "{ $key }" is { $value }; allowed: a host and port such as mail.kreis.example:587, the absolute path of sendmail, or ""
problem-config_wrong_role_mailbox = "{ $key }" is { $value }; allowed: role mailboxes such as digitalisierung@kreis.example, no personal addresses

error-usage-saved_search = at most { $count } searches of { $limit } characters each can be saved
hint-usage-saved_search = Shorten the search words, or remove another search.
searches-title = Saved searches
searches-lead = New hits for these words appear in the digest that our role mailbox receives by e-mail. The list is shared by all our staff; other counties do not see it.
searches-off = E-mail has not been set up yet. Please ask your IT department.
searches-none = No search has been saved yet.
searches-words = Search words
searches-save = Save search
searches-remove = Remove
searches-link = Get new hits by e-mail
mail-heading =
    { $what ->
        [recall] { $county } warns of a solution that we use or consider
        [recall_other] { $county } warns of other versions of a solution that we use or consider
        [all_clear] { $county } has lifted a warning
        [blocked] A solution that we use or consider has been blocked
        [publisher_returned] { $county } is active again after a long pause
        [files_changed] { $county } has changed files without a new version
        [refused] One of our entries has errors
        [withdrawn] { $county } has withdrawn a solution that we use or consider
        [discontinued] { $county } has discontinued a solution that we use or consider
        [unavailable] A solution that we use or consider is no longer available
        [maintenance_ended] A solution that we use or consider is no longer maintained
        [maintenance_ending] Maintenance of a solution that we use or consider ends soon
        [publisher_silent] { $county } has not been active for some time
        [handed_over] { $county } has named the successor of a solution that we use or consider
        [continued] { $county } continues a solution that we use or consider
        [new_identity] { $county } has joined the network anew
        [contract_ending] One of our contracts ends
        [confirm_due] Please confirm that we still use a solution
        [new_version] { $county } has published a new version
        [revised] { $county } has revised an entry
        [answer] { $county } has answered
        [request] { $county } has a question
        [offer] { $county } offers help
        [report] { $county } has published a report
       *[adoption] { $county } has news about one of our solutions
    }
mail-partner = A partner of the network
mail-greeting = Hello,
mail-contact = For questions: { $contact }
mail-to-do-recall = Please have IT check whether we run an affected version.
mail-to-do-contract_ending = Please check the period of notice, and decide whether to extend or to tender.
mail-to-do-request = If you can help, please answer on the page of the question.
mail-command = IT can update our adoption with this command: { $command }
mail-submitted =
    { $count ->
        [one] A proposal awaits approval
       *[other] { $count } proposals await approval
    }
mail-submitted-text = Please check the preview, and approve the proposal or return it with a comment.
mail-returned =
    { $count ->
        [one] A proposal has been returned
       *[other] { $count } proposals have been returned
    }
mail-returned-text = If you wrote it, please read the comment, revise the proposal and submit it again.
