foreign-changed =
    foreign changes, now published: { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}and { $more } more
    }
foreign-lost =
    superseded versions, saved under conflicts/: { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}and { $more } more
    }
foreign-lost-unsaved =
    superseded versions, not all saved under conflicts/ yet (see the log): { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}and { $more } more
    }
foreign-skipped = heads before it that this machine never saw: { $count }; what they published in between is unknown
foreign-title = revision { $seq }, dated { $issued }, seen on { $seen }
foreign-unchanged = changed no entry
foreign-unlisted = not listed, between the first 16 and the last 16: { $count }
foreign-unmerged = its catalog has not been merged; what it changes is unknown
foreign-withdrawn = { $slug } (withdrawn)
