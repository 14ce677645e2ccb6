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
