//! A TCP forwarder on loopback for simulating network outages.

use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;

/// Forwards connections from its own port to a node's port.
pub(crate) struct Forwarder {
    pub(crate) port: u16,
    state: Arc<State>,
}

#[derive(Default)]
struct State {
    /// The sockets on both sides of each forwarded connection. They are kept so that the
    /// connections can be cut.
    sockets: Mutex<Vec<TcpStream>>,
    is_blocked: AtomicBool,
}

impl Forwarder {
    /// Starts forwarding connections to the loopback port `node`. Forwarding continues until the
    /// process exits.
    pub(crate) fn start(node: u16) -> Self {
        Self::start_with(node, |_| true)
    }

    /// Like [`Self::start`], but closes every other connection at once, beginning with the first.
    pub(crate) fn start_busy(node: u16) -> Self {
        Self::start_with(node, |index| index % 2 == 1)
    }

    fn start_with(node: u16, has_room: fn(usize) -> bool) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = listener.local_addr().unwrap().port();
        let state = Arc::new(State::default());
        let shared = Arc::clone(&state);
        thread::spawn(move || {
            for (index, client) in listener.incoming().map_while(Result::ok).enumerate() {
                if !has_room(index) {
                    continue;
                }
                if let Ok(upstream) = TcpStream::connect(("127.0.0.1", node)) {
                    shared.splice(client, upstream);
                }
            }
        });
        Self { port, state }
    }

    /// Closes all connections and rejects new ones until [`Self::restore`] is called.
    pub(crate) fn cut(&self) {
        self.state.is_blocked.store(true, Ordering::SeqCst);
        for socket in self.state.sockets.lock().unwrap().drain(..) {
            let _ = socket.shutdown(Shutdown::Both);
        }
    }

    /// Accepts new connections again.
    pub(crate) fn restore(&self) {
        self.state.is_blocked.store(false, Ordering::SeqCst);
    }
}

impl State {
    fn splice(&self, client: TcpStream, upstream: TcpStream) {
        let clone = |socket: &TcpStream| socket.try_clone().unwrap();
        // Under the lock, so that no connection slips past `cut`.
        let mut sockets = self.sockets.lock().unwrap();
        if self.is_blocked.load(Ordering::SeqCst) {
            return;
        }
        sockets.extend([clone(&client), clone(&upstream)]);

        let directions = [(clone(&client), clone(&upstream)), (upstream, client)];
        for (from, start) in directions {
            thread::spawn(move || forward(from, start));
        }
    }
}

fn forward(mut from: TcpStream, mut start: TcpStream) {
    let mut buffer = vec![0; 16 * 1024];
    while let Ok(count @ 1..) = from.read(&mut buffer) {
        if start.write_all(&buffer[..count]).is_err() {
            break;
        }
    }
    let _ = (
        from.shutdown(Shutdown::Both),
        start.shutdown(Shutdown::Both),
    );
}
