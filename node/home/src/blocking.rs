//! Runs closures on tokio's blocking threads.
//!
//! `tokio::task::spawn_blocking` compiles all of tokio's task code again for each closure. Here the
//! closure and its result are boxed, so that code is compiled once.

use std::any::Any;
use std::marker::PhantomData;
use std::pin::Pin;
use std::task::{Context, Poll};

use tokio::task::{JoinError, JoinHandle};

type BoxedResult = Box<dyn Any + Send>;

/// Starts `work` on a blocking thread. It keeps running if the returned task is dropped.
pub fn spawn_blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> BlockingTask<T> {
    BlockingTask {
        handle: spawn_boxed(Box::new(move || Box::new(work()))),
        result: PhantomData,
    }
}

#[allow(clippy::disallowed_methods)]
fn spawn_boxed(work: Box<dyn FnOnce() -> BoxedResult + Send>) -> JoinHandle<BoxedResult> {
    tokio::task::spawn_blocking(work)
}

/// Resolves to the closure's result, or to an error if it panicked or the runtime shut down.
pub struct BlockingTask<T> {
    handle: JoinHandle<BoxedResult>,
    result: PhantomData<fn() -> T>,
}

impl<T: 'static> Future for BlockingTask<T> {
    type Output = Result<T, JoinError>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        Pin::new(&mut self.handle)
            .poll(context)
            .map_ok(|result| *result.downcast().expect("the closure returns a `T`"))
    }
}
