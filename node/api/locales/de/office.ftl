office-recall-affected = Version zurückgerufen
office-recall-possible = möglicherweise vom Rückruf betroffen
office-recalled = { $name } (zurückgerufen)
office-recalled-version = { $name } (Version { $version } zurückgerufen)
