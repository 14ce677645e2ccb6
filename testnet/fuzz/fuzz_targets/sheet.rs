//! Fuzzes the parsing of recovery sheets and manually entered recovery keys.
#![no_main]

use kreisnetz_lifecycle::recovery_sheet::RecoverySheet;
use kreisnetz_identity::RecoveryKey;

libfuzzer_sys::fuzz_target!(|text: &str| {
    let _ = RecoverySheet::parse("sheet.txt", text);
    if let Ok(key) = text.parse::<RecoveryKey>() {
        let again: RecoveryKey = key.to_text().parse().expect("a printed key parses");
        assert_eq!(*again.to_text(), *key.to_text());
    }
});
