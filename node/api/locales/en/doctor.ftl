### Findings of `doctor`, to be forwarded to the data centre. None suggests bypassing a proxy.

doctor-begins = Testing outbound connectivity. This takes about half a minute.
doctor-certificate-trusted = the certificate of { $address } was issued by { $issuer }
doctor-certificate-untrusted =
    the certificate for { $address } was issued by { $issuer }; { $fault ->
        [issuer] this machine does not trust that issuer
        [time] by this machine's clock it is not valid
        [name] it is for another name
       *[other] it is invalid
    }
doctor-certificate-untrusted-hint =
    { $fault ->
        [issuer] if your proxy intercepts TLS, get its certificate from the data centre, put it into /usr/local/share/ca-certificates, call sudo update-ca-certificates and restart the node
        [time] sync the clock with a time server: sudo timedatectl set-ntp true; if it is right, tell the other county about its certificate
        [name] ask the other county whether its web address has changed; if not, tell it about its certificate
       *[other] ask the data centre who issued this certificate
    }
doctor-clock-off =
    this machine's clock and that of { $address } are { $minutes ->
        [one] 1 minute
       *[other] { $minutes } minutes
    } apart
doctor-clock-off-hint = { check-clock_off-hint }
doctor-clock-right = this machine's clock agrees with that of { $address }
doctor-https-closed = no other county is reachable over HTTPS ({ $tries })
doctor-https-closed-hint =
    { $reason ->
        [no_node] ask the data centre to let requests to { $address }/kreisnetz/ through unchanged; if it does, the other county's web server does not pass them on
        [certificate] see "certificate"
        [proxy_password] see "proxy"
        [proxy_unreachable] see "proxy"
        [node_gone] ask the other county whether its node is stopped or has moved: a web server answers at { $address }, but no node
        [unknown_name] see "name"
        [proxy_refused] see "proxy"
        [full] try again later: requests reach the other node, but it accepts no connection and is probably full
        [certificate_date] see "certificate"
        [certificate_name] see "certificate"
        [no_ipv6] { doctor-no-ipv6 }
        [not_allowed] { doctor-not-allowed }
       *[other] { doctor-other-side } ask the data centre to allow this machine HTTPS to { $address }
    }
doctor-https-open = HTTPS: { $address } answers
doctor-name-known = this machine can resolve { $name }
doctor-name-unknown = this machine cannot resolve { $name }
doctor-name-unknown-hint = check with the other county that { $name } is still its name; if so, ask the data centre which name server this machine needs
doctor-no-ipv6 = this machine has no IPv6 route to { $address }; ask the other county for an IPv4 or web address
doctor-not-allowed = ask the other county for a public address; within a private network, add its range to network.private_ranges
# The start of a hint for a failed dial. The firewall comes last: an outdated address or a full node
# looks much the same.
doctor-other-side =
    { $reason ->
        [refused] ask the other county whether its node is stopped or has moved from { $address }; only if it runs there,
        [broken] try again later: the connection was accepted and then closed, so the other node may be full; only if this persists,
       *[other] check with the other county that { $address } is still its address; if so,
    }
doctor-own_certificate-invalid =
    the certificate of your own web address { $address }, issued by { $issuer }, { $fault ->
        [time] has expired or is not valid yet
        [name] is for another name
        [issuer] is not trusted by this machine
       *[other] is invalid
    }
doctor-own_certificate-invalid-hint =
    { $fault ->
        [time] renew the certificate and reload the web server; if its dates are right, check this machine's clock
        [name] install a certificate for this name on the web server, or correct network.external
       *[other] the web server has to send the whole chain of a public certificate authority; if the issuer is your own proxy, other counties are not affected
    }
doctor-past_proxy = nothing to do: this network's outbound traffic goes through the proxy
doctor-peer-expected = the expected node answers at each address
doctor-peer-other = an unexpected node answers at { $address }: { $peer }
doctor-peer-other-hint = ask the county whether its node was set up again; if not, the address is out of date
doctor-peer-unknown = at { $address } the node { $peer } answers
doctor-proxy-excepted = the proxy { $proxy } is not needed for these addresses
doctor-proxy-missing = no proxy is set, and without one no other county is reachable
doctor-proxy-missing-hint =
    if your network has a proxy: { $pre ->
        [yes] write HTTPS_PROXY=http://proxy.intern:3128 before the command
       *[no] kreisnetz config set proxy.url http://proxy.intern:3128
    }
doctor-proxy-none = no proxy is set
doctor-proxy-not_reached = the proxy { $proxy } did not reach { $address } itself (answer { $status })
doctor-proxy-not_reached-hint = check with the other county that its node runs at { $address }; if so, ask the data centre whether the proxy may reach { $address }
doctor-proxy-open = the proxy { $proxy } lets connections to { $address } through
doctor-proxy-password =
    the proxy { $proxy } requires a name and a password, or rejects the configured ones (answer 407, login by { $schemes ->
        [none] an unknown method
       *[other] { $schemes }
    })
doctor-proxy-password-hint =
    { $basic ->
        [yes] { $pre ->
            [yes] name both in HTTPS_PROXY: http://name:password@proxy.intern:3128
           *[no] write one line name:password into the file proxy.txt in the data folder, then: kreisnetz config set proxy.password_file proxy.txt
        }
       *[no] ask the data centre to let this machine through the proxy with a name and a password (Basic), or without a login
    }
doctor-proxy-refused = the proxy { $proxy } forbids the connection to { $address } (answer { $status })
doctor-proxy-refused-hint = ask the data centre to allow { $address } for this machine at the proxy
doctor-proxy-unreachable = the proxy { $proxy } is unreachable
doctor-proxy-unreachable-hint =
    { $pre ->
        [yes] ask the data centre for the address of the proxy, and name it in HTTPS_PROXY
       *[no] ask the data centre for the address of the proxy, then: kreisnetz config set proxy.url ADDRESS
    }
doctor-reached-everywhere = other counties reach this node at { $reached }
doctor-reached-nowhere = other counties do not reach this node ({ $tries })
doctor-reached-nowhere-hint =
    { $reason ->
        [certificate] the web server has to send the whole chain of its certificate, not its own alone
        [certificate_date] renew the certificate and reload the web server
        [certificate_name] install a certificate for this name on the web server, or correct network.external
        [unknown_name] have the name entered into the public DNS
        [no_node] the web server answers, but does not pass /kreisnetz/ on to network.https_listen: kreisnetz help reachability
        [other_peer] the address belongs to another node now; correct network.external and restart the node
        [broken] the connection was accepted and then closed; this node may be full (kreisnetz peers), or another program answers there
       *[other] check that network.external names the current address; if so, { $web ->
            [yes] have port 443 of the web server opened from outside: kreisnetz help reachability
           *[no] and if others are to dial you, have this port opened in the firewall; a node is a full member without it
        }
    }
doctor-reached-partly = other counties reach this node at { $reached }, but not at { $tries }
doctor-reached-partly-hint = { doctor-reached-nowhere-hint }
doctor-reached-unasked = no connected county could say whether it reaches this node
doctor-reached-unasked-hint = try again later, when kreisnetz peers shows connections
doctor-reached-unknown = the connected counties do not know yet how to reach this node
doctor-reached-unknown-hint = the node tells them once you have published something, within ten minutes: kreisnetz publish. A private address must be in network.private_ranges
doctor-reached-unnamed = this node names no address to others; it dials them, and is a full member
doctor-reached-untested = the connected counties were unable to dial this node's addresses themselves, so it is unknown whether it is reachable ({ $tries })
doctor-report = The report is in { $file }. Read it before you pass it on.
doctor-slots-closed = the last connection to { $addresses } was closed at once; the other node may have no free slot
doctor-slots-closed-hint = if this lasts, ask the other county whether its status reports slots_full; the network then needs more reachable nodes
doctor-targets-none = no address of another county is known, so no route was tested
doctor-targets-none-hint = name the charter, or an address: kreisnetz doctor --pre charter.cbor
doctor-tcp-closed = no other county is reachable over TCP ({ $tries })
doctor-tcp-closed-hint =
    { $reason ->
        [no_ipv6] { doctor-no-ipv6 }
        [not_allowed] { doctor-not-allowed }
       *[other] { doctor-other-side } ask the data centre to allow this machine outgoing TCP connections to port { $port }; one open route is enough
    }
doctor-tcp-open = TCP: { $address } answers
doctor-tcp_443-closed = no other county is reachable over TCP, port 443 ({ $tries })
doctor-tcp_443-closed-hint =
    { $reason ->
        [no_ipv6] { doctor-no-ipv6 }
        [not_allowed] { doctor-not-allowed }
       *[other] { doctor-other-side } ask the data centre to allow this machine outgoing TCP connections to port { $port }, even if they are not HTTPS; one open route is enough
    }
doctor-tcp_443-open = TCP, port 443: { $address } answers
doctor-tunnel-closed = no other county is reachable directly through the proxy ({ $tries })
doctor-tunnel-closed-hint =
    { $reason ->
        [proxy_password] see "proxy"
        [proxy_unreachable] see "proxy"
       *[other] this route is not needed, since one county with a web address is enough; ask another county for it
    }
doctor-tunnel-open = through the proxy: { $address } answers
doctor-unneeded = nothing to do: another route is open
doctor-upload-passed = a request of 256 KiB reaches { $address }
doctor-upload-stopped = a request of 256 KiB does not reach { $address } ({ $why })
doctor-upload-stopped-hint = ask the data centre to let POST requests of up to 1 MiB to { $address } through unchanged
doctor-wait-passed = a response from { $address } still arrives after 25 seconds
doctor-wait-stopped = a response from { $address } that takes 25 seconds does not arrive ({ $why })
doctor-wait-stopped-hint = ask the data centre to wait at least 30 seconds for responses from { $address }; until then connections break more often
