# Bundles: what is written, what is taken over, and why a catalog is not.

error-usage-publiccode_software = { $ref } is not software
error-usage-publiccode_repository = { $ref } names no repository, which publiccode.yml requires
error-usage-publiccode_contractor = { $ref } is maintained under contract, but lacks the organisation or the end date
error-usage-publiccode_contact = neither { $ref } nor its publisher names a contact
error-usage-publiccode_language = { $ref } does not name its languages in the form de or en
error-usage-publiccode_description = { $ref } has no description of at least 150 characters, which publiccode.yml requires
error-usage-publiccode_missing = { $ref } lacks the field "{ $field }", which publiccode.yml requires
hint-usage-publiccode = only its publisher can add that; kreisnetz show { $ref } shows the current fields

export-done =
    { $file }: { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    }, { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    }, { $size }
export-would =
    Would write { $file }: { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    }, { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    }, { $size }
export-sha256 = SHA-256
export-skipped = without a catalog so far: { $names }
export-next = Next: kreisnetz import { $file }

import-done =
    { $stored ->
        [one] 1 catalog
       *[other] { $stored } catalogs
    } with { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    } stored, { $held } held already
import-would =
    Would store { $stored ->
        [one] 1 catalog
       *[other] { $stored } catalogs
    } with { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    }, { $held } held already. Nothing was stored.
import-nothing =
    Nothing new: { $held ->
        [one] 1 catalog is
       *[other] { $held } catalogs are
    } held already ({ $stored } new, entries: { $entries })
import-refused =
    { $count ->
        [one] 1 catalog was
       *[other] { $count } catalogs were
    } not taken:
import-nobody = unknown publisher
import-cut_off = the file is cut off; copy it again and run the command again
import-altered = the file was modified or damaged; the imported catalogs are still verified
import-next = Next: the same command without --dry-run

refused-encoding_invalid = its bytes are not in the permitted encoding
refused-unknown_version = it needs a newer kreisnetz
refused-network_mismatch = it belongs to another network
refused-not_admitted = its publisher is not admitted
refused-signature_invalid = the signature of its head is not its publisher's
refused-bad_identity = its identity is invalid
refused-hash_mismatch = its entries are not those that were signed
refused-internal = it could not be merged with your own catalog; the node's log says why
refused-cut_off = the file ends in the middle of it

warning-no_export_url = files left out, because nobody could fetch them: { $where }; an export_url in the entry "node" of their county would include them
warning-bundle_cut_off = the bundle is cut off
warning-bundle_altered = the bundle was modified or damaged

error-import_invalid-bundle = the file is not a bundle
error-import_invalid-download = { $url } cannot be fetched: { $why }
error-import_invalid-bundle_newer = the bundle was written by a newer version
error-network_mismatch-bundle = the bundle is of the network { $bundle }, this node of { $expected }
error-not_found-catalogs = there is no catalog to export yet
error-store_damaged-export = the bundle broke off; the node's log says why
hint-exists-yes = replace it with --yes
hint-import_invalid-bundle =
    kreisnetz export bundle -o FILE makes one, at another county
    to describe your own software: kreisnetz new service
    to import a table or publiccode.yml: kreisnetz publish FILE
hint-import_invalid-download = fetch the file with a browser, then: kreisnetz import FILE
hint-import_invalid-bundle_newer = install the newer kreisnetz
hint-network_mismatch-bundle = ask for a bundle of your own network

progress-export = Exporting
progress-fetch = Fetching
progress-write = Writing
progress-import = Importing
progress-check = Checking
progress-figures = { $share } %  { $done }/{ $total }  { $rate }/s  { $seconds } s left
progress-figures-open = { $done }  { $rate }/s
progress-line = { $phase }: { $figures }
progress-done = { $phase }: done after { $seconds } s
derived-done = { $file } written, { $size }
derived-would = Would write { $file }, { $size }; nothing was written
site-done = Wrote the site to { $folder }: { $files } files, { $size }
site-next = Open index.html in that folder, or copy the folder to any web server. Export again after changes.
warning-site_legal = The site links no legal notice or no privacy statement. Before it goes on the internet, set web.legal_notice and web.privacy_statement, and export again.
hint-exists-site = no earlier export wrote this file; move it away, or name another folder
hint-permission_denied-site = the site is written with your own rights, also under sudo; first run: sudo install -d -o $USER { $path }
