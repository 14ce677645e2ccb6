hint-config_invalid-socket_folder = create its folder and let the node write there; under systemd, add it to ReadWritePaths=
problem-config_wrong_mailbox = "{ $key }" is { $value }; allowed: one mail address, or ""
error-usage-read_only = only GET and HEAD are allowed here
hint-usage-read_only = changes are made with the command line: kreisnetz help

error-config_invalid-web_off = the page is switched off
hint-config_invalid-web_off =
    kreisnetz config set web.enabled true
    then restart the node: systemctl restart kreisnetz
error-node_not_running-web = the node does not serve the page at { $address } yet
hint-node_not_running-web = restart it to apply the settings: systemctl restart kreisnetz
note-web-socket = The page is served to your web server at { $socket }; the address for the staff is set there.
note-web-no-browser = No browser could be opened. Please enter the address yourself.

web-download-all = Show all files
web-download-back = Back to the entry
web-download-title-list = Files of { $value }
web-download-text-list = Files that are not here yet are fetched from other counties, which can take a moment. They arrive as they were published; they are not scanned for viruses.
web-download-title-none = { $value } has no files
web-download-text-none = The entry may name a website or somebody to ask.
web-download-title-unreachable = The files of { $value } are out of reach
web-download-text-unreachable = No county that holds them answers at the moment. Please try again later.
web-download-title-slow = The files of { $value } take longer
web-download-text-slow = Please reload this page. The transfer resumes where it stopped.
web-download-title-space = There is not enough space for the files of { $value }
web-download-text-space = They need more space than this page may use at the moment. Please ask IT to fetch them.
web-download-title-refused = The files of { $value } are not available
web-download-text-refused = The entry or its files failed verification. Please contact the publisher.

problem-config_wrong_url = "{ $key }" is { $value }; allowed: a complete URL, such as https://www.kreis.example/impressum
problem-config_wrong_site = "{ $key }" is { $value }; allowed: a URL without parameters, such as https://www.kreis.example/katalog/
problem-config_wrong_origin = "{ $key }" is { $value }; allowed: URLs without a path, such as https://intranet.kreis.example
problem-config_wrong_base_path = "{ $key }" is { $value }; allowed: a path such as /katalog
problem-config_wrong_listener = "{ $key }" is { $value }; allowed: an IP address with its port, such as 127.0.0.1:8482, or the absolute path of a socket
error-config_invalid-public_links = the public page (web.public) needs the setting { $key }
hint-config_invalid-public_links = Enter the addresses of your legal notice and privacy statement: kreisnetz config set { $key } URL
web-refused-address = This page is only available on the intranet. For the IT department: web.allowed_clients adds address ranges; for the internet, use web.public.
web-refused-forwarding = This page is only available on the intranet. For the IT department: the web server must set the browser's address in the X-Forwarded-For header.
web-refused-title = This page cannot be shown
web-refused-host = kreisnetz is not available at this address. Please use the link on the intranet. For IT: the web server must pass on the Host header, and the name must be in web.allowed_hosts.
web-refused-method = Nothing can be saved at this address. Please go back in your browser. For IT: the web server must forward /edit/ to the socket web.proposals.
web-refused-request = The address is invalid or out of date. Please go back in your browser, or open the start page.
web-refused-unavailable = The service is busy or has a fault. Please try again in a minute.
