office-recall-affected = version recalled
office-recall-possible = possibly affected by the recall
office-recalled = { $name } (recalled)
office-recalled-version = { $name } (version { $version } recalled)
