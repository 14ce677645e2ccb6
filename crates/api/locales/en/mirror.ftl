## Mirrored entries

mirror-mark = copied from { $source }, unverified
publish-mirrors = { $count } entries from public lists, each with its source
mirror-column = Origin
compare-mirrored_from = Source
warning-mirrored = Copied from a public list, unverified. Source: { $where }
warning-mirror_delisted = { $where } no longer lists this software.
warning-mirror_superseded = A member publishes this software in its own name; nothing proves that it is the maker: kreisnetz show { $where }
error-usage-publiccode_mirrored = { $ref } is only mirrored and has no publiccode.yml of its own
hint-usage-publiccode_mirrored = the maker's file is at { $repository }

## The report of an import

## Refusals

problem-mirror_unreadable = { $reason ->
        [too_large] the file is larger than { $detail } KiB
        [not_utf8] the file is not text in UTF-8
        [too_deep] the file is nested more than { $detail } levels deep
        [alias] YAML anchors and aliases are not accepted
        [several_documents] the file holds more than one YAML document
        [not_mapping] the file is empty or not a publiccode.yml
       *[not_yaml] not valid YAML ({ $detail })
    }
problem-mirror_incomplete = { $lacking ->
        [name] the name of the software is missing (name)
        [url] the web address of the repository is missing (url)
       *[description] a description in a European language is missing (shortDescription)
    }
problem-mirror_duplicate = describes the same repository as { $other }, which was used instead
problem-mirror_ambiguous = names the same repository as { $other }, and nothing shows which file is the original; remove the copy
error-not_found-mirror = no published entry is mirrored from { $source }
hint-not_found-mirror = each mirrored entry names its source: kreisnetz show NAME
problem-mirror_other_source = already mirrored from { $source } as { $slug }
error-missing_input-mirror_source = archives are mirrored, and that needs the name of the source
hint-missing_input-mirror_source =
    name the source, for example: kreisnetz publish { $file } --source openCode
    for software of your own, give the path of its publiccode.yml
error-usage-mirror_source = --source takes a name or an address of 1 to { $limit } characters
error-import_invalid-collection_format = { $file } is neither a folder nor a tar, tar.gz or zip archive
hint-import_invalid-collection_format = put all files of the source into one folder and import that
error-import_invalid-collection_empty = { $file } holds no usable publiccode.yml; nothing was changed
hint-import_invalid-collection_empty = files ending in .yml or .yaml are read; links and hidden files are not
error-import_invalid-collection_damaged = the archive { $file } cannot be read completely ({ $why }); nothing was changed
hint-import_invalid-collection_damaged = download it again, or unpack it and import the folder
error-too_large-collection = { $file } is too large to be mirrored, or its list of files is; nothing was changed
hint-too_large-collection =
    the limits are { $files } YAML files with { $yaml } MiB in total, and for an archive { $packed } MiB packed and { $unpacked } MiB unpacked
    copy only the publiccode.yml files into a folder and import that

## Solutions

solution-product = product
badge-unfinished = unfinished
solution-vendor = Vendor: { $vendor }
solution-mirror = { $source }, copied by { $name }
solution-last-activity = last changed on { $day }
solution-licence = licence { $licence }
solution-quoted-users = which names as users: { $names }
solution-used-by = used by { $names }
starter-programme = Developed as part of "{ $programme }".
compare-vendor = Vendor
compare-address = Address

like-similar = These counties resemble { $county } in population and density: { $names }.
like-closest = No member resembles { $county } in population and density. The closest are: { $names }.
like-nobody = No county that can be compared with { $county } has listed anything yet.
web-like-label = County or independent city
web-like-button = Show
web-products = Products
error-missing_input-like = this data folder belongs to no county, so "others" needs one
hint-missing_input-like = name the county, for example: kreisnetz list others uelzen

problem-mirror_withdrawn = left out, because { $slug } was withdrawn or blocked
