//! A TCP stream as the transports use it.

use std::pin::Pin;

use tokio::io::BufReader;
use tokio::net::TcpStream;
use tokio_io_timeout::TimeoutStream;

use crate::limits::TCP_SILENCE_MAX;

/// Size of the socket read buffer. Without it, rustls makes one system call per 4 KiB.
const READ_BYTES: usize = 32 * 1024;

pub(super) type Socket = BufReader<Pin<Box<TimeoutStream<TcpStream>>>>;

/// Adds a read buffer, and read and write timeouts, to a TCP stream.
pub(super) fn buffered(stream: TcpStream) -> Socket {
    let mut stream = TimeoutStream::new(stream);
    stream.set_read_timeout(Some(TCP_SILENCE_MAX));
    stream.set_write_timeout(Some(TCP_SILENCE_MAX));
    BufReader::with_capacity(READ_BYTES, Box::pin(stream))
}
