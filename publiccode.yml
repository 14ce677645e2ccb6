# The standard also requires `url`. Add it as soon as the project has a public repository, and update
# `maintenance` once an organisation has taken that on.
publiccodeYmlVersion: "0.4"
name: kreisnetz
platforms: [linux]
categories: [knowledge-management, collaboration]
developmentStatus: beta
softwareType: standalone/backend
intendedAudience:
  countries: [de]
  scope: [local-authorities]
legal:
  license: EUPL-1.2
maintenance:
  type: none
localisation:
  localisationReady: true
  availableLanguages: [de, en]
description:
  de:
    shortDescription: Landkreise finden und übernehmen die digitalen Lösungen anderer Kreise, ohne zentralen Betreiber.
    longDescription: >-
      Jeder Kreis veröffentlicht auf seinem eigenen Server einen signierten Katalog seiner Software,
      Unterlagen und Dienste. Die Server gleichen die Kataloge untereinander ab und bewahren Kopien der
      Dateien auf. So bleiben Ergebnisse auch nach dem Ende einer Förderung verfügbar. Bisher lief
      kreisnetz nur in Testnetzen.
    features:
      - Software, Unterlagen und Dienste veröffentlichen
      - Die Kataloge aller Kreise durchsuchen
      - Dateien herunterladen und auf Echtheit prüfen
      - Über neue Versionen und Rückrufe informieren
    screenshots: [docs/pictures/solution-de.png]
  en:
    shortDescription: German counties find and adopt each other's digital solutions, with no central operator.
    longDescription: >-
      Each county publishes a signed catalog of its software, documents and services on its own server.
      The servers exchange these catalogs and keep copies of the files, so results stay available after
      their funding ends. So far, kreisnetz has run only on test networks.
    features:
      - Publish software, documents and services
      - Search the catalogs of all counties
      - Download files and verify that they are genuine
      - Report new versions and recalls
    screenshots: [docs/pictures/solution-en.png]
