#!/bin/sh
# Prints the volunteers' offers and requests that contain a word, as text or as a web page.
set -eu
folder=$(dirname "$0")
AGENCY=ehrenamt@landkreis.example

# Prints the rows that contain $1. A contact is shown only if its owner has agreed.
rows() {
    tail -n +2 "$folder/angebote.csv" | tr -d '\r' |
        while IFS=';' read -r kind title place time contact consent || [ -n "$kind" ]; do
            [ "$consent" = ja ] || contact=$AGENCY
            printf '%s\n' "$kind;$title;$place;$time;$contact"
        done | grep -iF -- "$1"
}

escape() {
    printf %s "$1" | sed 's/&/\&amp;/g; s/</\&lt;/g'
}

page() {
    sed '/<main>/q' "$folder/vorlage.html"
    rows "$1" | while IFS=';' read -r kind title place time contact; do
        printf '<article><b>%s</b><h2>%s</h2><p>%s<br>%s</p></article>\n' \
            "$(escape "$kind")" "$(escape "$title")" "$(escape "$place, $time")" "$(escape "$contact")"
    done
    sed '1,/<main>/d' "$folder/vorlage.html"
}

case ${1-} in
suche) rows "${2-}" | sed 's/;/: /; s/;/ · /g' ;;
seite) page "${2-}" ;;
*) echo "Aufruf: heidehelfer.sh suche [WORT] oder heidehelfer.sh seite [WORT]" >&2; exit 2 ;;
esac
