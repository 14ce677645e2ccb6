## Logos and screenshots

web-logo = Logo of { $value }
web-screenshots = Screenshots
web-screenshot = Screenshot { $number } of { $title }
web-screenshots-pending = The screenshots have not arrived here yet. Please reload the page later.
web-pictures-skipped = Not shown as a picture: { $value }. Please use PNG or JPEG files of up to 1920 × 1080 pixels.

## Reading and downloading files

web-download-archive = Download all files as a zip archive
web-read = Read in the browser
web-read-origin = File { $path } of the entry “{ $title }”, published by { $name }
web-read-download = Download the file
web-read-picture = Picture
web-read-recalled = This version has been recalled. The entry gives the reason.
web-read-cut = This is only the beginning of the file. Please download it for the full text.
web-read-unreadable = This file is too large or is not text, so it cannot be shown here. You can download it.
check-pictures = logos and screenshots cannot be stored or deleted: { $why }
check-pictures-hint = check the free space, owner and permissions of the folder blobs/pictures; the node tries again by itself
help-check-pictures = For the web pages, the node keeps copies of logos and screenshots in the folder blobs/pictures. Writing or deleting has failed there. Invalid or unavailable pictures of other members do not fail this check.
web-health-pictures = Pictures cannot be stored or deleted.
