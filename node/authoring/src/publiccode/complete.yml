publiccodeYmlVersion: 0.4
name: Deichschau
applicationSuite: Küstenschutz
url: https://git.example/uelzen/deichschau.git
landingURL: https://deich.example/
roadmap: https://deich.example/plan
isBasedOn: https://git.example/stade/deich.git
softwareVersion: 1.10
releaseDate: 2025-03-01T10:00:00Z
platforms: [web, android, web]
categories: [data-collection]
developmentStatus: stable
softwareType: standalone/web
supports:
  - id: alias:gdpr
usedBy: [Landkreis Stade]
intendedAudience:
  scope: [environment]
description:
  en:
    shortDescription: Records damage to dykes.
    features: [Map]
  de-DE:
    localisedName: Digitale Deichschau
    genericName: Schadensmelder
    shortDescription: >
      Erfasst Schäden
      an Deichen.
    longDescription: |
      Mit Foto und Standort.

      Auch ohne Netz.
    documentation: https://deich.example/hilfe
    apiDocumentation: https://deich.example/api
    videos: [https://deich.example/film]
    features: [Karte]
legal:
  license: eupl-1.2
  mainCopyrightOwner: Landkreis Uelzen
maintenance:
  type: contract
  contractors:
    - { name: Marsch GmbH, until: 2030-12-31 }
    - { name: Geest GmbH, until: 2024-12-31 }
localisation:
  localisationReady: yes
  availableLanguages: [de, no]
dependsOn:
  open:
    - { name: PHP, versionMin: 8.10 }
    - { name: Redis, optional: true }
  hardware: [Kamera]
