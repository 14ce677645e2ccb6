## Ein Dokument teilen

document-new = Vier Fragen zu { $name }. Die Eingabetaste übernimmt jeweils den Vorschlag. Soll die Datei eine frühere Fassung ersetzen, geben Sie deren Titel an.
document-again = Eine Datei dieses Namens ist bereits veröffentlicht. Unter demselben Titel ersetzt { $name } sie; mit einem anderen Titel entsteht ein weiterer Eintrag.
document-title = Titel [{ $default }]:
document-type = Um welche Art von Unterlage handelt es sich?
document-task = Zu welcher Aufgabe gehört sie? Mit einem Stichwort finden Sie weitere.
document-licence = Was dürfen andere damit tun?
choice-number = Auswahl [1]:

error-not_found-task_words = Zu „{ $words }“ passt keine Aufgabe
hint-not_found-task_words = versuchen Sie ein anderes Stichwort, oder wählen Sie „Sonstiges“
error-usage-licence = „{ $value }“ ist keine bekannte Lizenz
hint-usage-licence = nennen Sie eine SPDX-Kennung wie CC-BY-4.0 oder DL-DE-BY-2.0, oder „keine“
hint-missing_input-licence = eine Lizenz wird nie ungefragt erteilt; ergänzen Sie etwa --licence CC-BY-4.0 oder --licence keine
error-usage-document_flags = --title, --type, --task und --licence gelten nur für Dokumente, --title nur für ein einzelnes
hint-usage-document_flags = mehrere Dateien werden zu einem Eintrag, wenn Sie ihren Ordner angeben
error-import_invalid-not_documents = Leer, oder weder Textdokument noch Präsentation: { $names }. Es wurde nichts veröffentlicht
hint-import_invalid-not_documents =
    Tabellen werden auf diesem Weg nie als Datei veröffentlicht; nehmen Sie diese Dateien heraus
    einen Eintrag mit beliebigen Dateien schreiben Sie mit: kreisnetz neu Lösung
error-import_invalid-document_unreadable = { $file } lässt sich nicht lesen ({ $why })
hint-import_invalid-document_unreadable = prüfen Sie den Namen, die Größe und die Zugriffsrechte
error-import_invalid-file_format = Dateien dieser Art lassen sich nicht unmittelbar veröffentlichen: { $file }
hint-import_invalid-file_format =
    möglich sind Dokumente (.pdf, .docx, .odt, .md, .pptx, .odp), Softwarelisten (.xlsx, .ods, .csv), .toml und publiccode.yml
    einen Eintrag mit beliebigen Dateien schreiben Sie mit: kreisnetz neu Lösung
error-import_invalid-document_link = { $file } ist eine Verknüpfung
hint-import_invalid-document_link = geben Sie die Datei selbst an
error-usage-document_software = Ein Dokument ist keine Software
hint-usage-document_software = Software beschreiben Sie mit: kreisnetz neu Lösung
