## Sharing a document

document-new = Four questions about { $name }. Enter accepts each suggestion. To replace an earlier version, give its title.
document-again = A file of this name is already shared. Under the same title, { $name } replaces it; another title makes another entry.
document-title = Title [{ $default }]:
document-type = What type of document is it?
document-task = Which task is it for? Type a German keyword to find others.
document-licence = What may others do with it?
choice-number = Your choice [1]:

error-not_found-task_words = no task fits "{ $words }"
hint-not_found-task_words = try another keyword, or choose "Other"
error-usage-licence = "{ $value }" is not a known licence
hint-usage-licence = give an SPDX identifier such as CC-BY-4.0 or DL-DE-BY-2.0, or "none"
hint-missing_input-licence = no licence is granted without asking; add --licence CC-BY-4.0, for example, or --licence none
error-usage-document_flags = --title, --type, --task and --licence apply only to documents, and --title only to a single one
hint-usage-document_flags = to share several files as one entry, name their folder
error-import_invalid-not_documents = empty, or neither a text document nor a presentation: { $names }. Nothing was published
hint-import_invalid-not_documents =
    a spreadsheet is never shared as a file in this way; move these files elsewhere
    to write an entry with any files: kreisnetz new asset
error-import_invalid-document_unreadable = { $file } cannot be read ({ $why })
hint-import_invalid-document_unreadable = check its name, its size and its permissions
error-import_invalid-file_format = this kind of file cannot be published by itself: { $file }
hint-import_invalid-file_format =
    publish takes documents (.pdf, .docx, .odt, .md, .pptx, .odp), lists of software (.xlsx, .ods, .csv), .toml and publiccode.yml
    to write an entry with any files: kreisnetz new asset
error-import_invalid-document_link = { $file } is a symbolic link
hint-import_invalid-document_link = name the file itself
error-usage-document_software = a document is not software
hint-usage-document_software = to describe software: kreisnetz new asset
