//! Validates email addresses and phone numbers, and finds them in text.

mod mailbox;
mod telephone;

pub use self::mailbox::{find_emails, is_email};
pub use self::telephone::find_phone_numbers;
pub(crate) use self::telephone::is_phone;
pub(crate) use self::telephone::with_plain_separators;
