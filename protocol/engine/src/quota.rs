//! Token buckets for rate limiting.

/// A token bucket with `capacity` tokens that refills one token every `refill_ms`.
#[derive(Clone, Copy, Debug)]
pub struct Bucket {
    capacity: u32,
    refill_ms: u64,
    tokens: u32,
    since: u64,
    refused: u32,
}

/// Result of trying to take a token.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Taken {
    /// A token was available.
    Yes,
    /// The bucket is empty. The next token is available after this many milliseconds.
    Wait(u64),
}

impl Bucket {
    /// Returns a full bucket. `refill_ms` must not be 0.
    pub const fn full(capacity: u32, refill_ms: u64, now: u64) -> Self {
        Self {
            capacity,
            refill_ms,
            tokens: capacity,
            since: now,
            refused: 0,
        }
    }

    /// Takes a token, if there is one.
    pub fn take(&mut self, now: u64) -> Taken {
        self.refill(now);
        if self.tokens > 0 {
            self.tokens -= 1;
            self.refused = 0;
            Taken::Yes
        } else {
            self.refused = self.refused.saturating_add(1);
            Taken::Wait(self.since + self.refill_ms - now)
        }
    }

    /// Returns the earliest time from `now` on at which a token is available.
    pub fn available_at(&self, now: u64) -> u64 {
        if self.tokens > 0 {
            now
        } else {
            now.max(self.since + self.refill_ms)
        }
    }

    /// Discards the tokens that the bucket has at `now` beyond `tokens`.
    pub fn truncate(&mut self, tokens: u32, now: u64) {
        self.refill(now);
        self.tokens = self.tokens.min(tokens);
    }

    /// Whether the bucket is at capacity.
    pub fn is_full(&mut self, now: u64) -> bool {
        self.refill(now);
        self.tokens == self.capacity
    }

    /// Returns the number of consecutive refusals.
    pub const fn refused(&self) -> u32 {
        self.refused
    }

    fn refill(&mut self, now: u64) {
        let gained = now.saturating_sub(self.since) / self.refill_ms;
        self.tokens = u32::try_from(gained)
            .unwrap_or(u32::MAX)
            .saturating_add(self.tokens)
            .min(self.capacity);
        self.since = if self.tokens == self.capacity {
            now
        } else {
            self.since + gained * self.refill_ms
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn allows_burst_then_refills() {
        let mut bucket = Bucket::full(2, 100, 0);
        assert_eq!(
            [bucket.take(0), bucket.take(0), bucket.take(10)],
            [Taken::Yes, Taken::Yes, Taken::Wait(90)]
        );
        assert_eq!(bucket.take(100), Taken::Yes);
        assert_eq!(bucket.take(150), Taken::Wait(50));
        assert_eq!(bucket.take(100_000), Taken::Yes);
    }

    #[test]
    fn truncation_discards_what_was_saved_up() {
        let mut bucket = Bucket::full(8, 100, 0);
        bucket.take(0);
        bucket.truncate(1, 5_000);
        assert_eq!(bucket.take(5_000), Taken::Yes);
        assert_eq!(bucket.take(5_000), Taken::Wait(100));
    }
}
