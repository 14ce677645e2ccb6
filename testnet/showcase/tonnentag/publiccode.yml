publiccodeYmlVersion: "0.4"
name: Tonnentag
legal:
  license: EUPL-1.2
description:
  de:
    shortDescription: Berechnet, auf welchen Tag sich die Müllabfuhr durch Feiertage verschiebt.
