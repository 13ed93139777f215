//! The ports of a pod, on the loopback interface: Jolokia, the exporter, Connect's REST API and ZooKeeper.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};

use serde_json::{Map, Value, json};

/// How the header of that request ends.
const API_VERSIONS: &[u8] = b"\x05cpgen";

/// What a pod answers.
#[derive(Default)]
pub struct Answers {
    /// The attribute `Value` of each MBean.
    pub mbeans: BTreeMap<String, u64>,
    /// The MBeans of the agent `traffic`, with all their attributes.
    pub windows: Map<String, Value>,
    pub metrics: String,
    pub connectors: Value,
    /// ZooKeeper's reply to `srvr`, and to anything else.
    pub srvr: String,
    pub znodes: Vec<u8>,
    /// Beginnings of paths that get no reply.
    pub ignored: Vec<&'static str>,
    /// It accepts connections, and neither answers nor closes them.
    pub is_frozen: bool,
    /// Requests with padding never arrive whole.
    pub has_small_mtu: bool,
}

/// Serves the answers until the tests end, and returns the port.
pub fn serve(answers: &Arc<Mutex<Answers>>) -> u16 {
    let (listener, answers) = (TcpListener::bind("127.0.0.1:0").unwrap(), answers.clone());
    let port = listener.local_addr().unwrap().port();
    std::thread::spawn(move || {
        let mut unanswered = Vec::new();
        for mut stream in listener.incoming().flatten() {
            if answers.lock().unwrap().is_frozen {
                unanswered.push(stream);
                continue;
            }
            let request = request(&mut stream);
            if request.ends_with(API_VERSIONS) {
                let padding = u32::from_be_bytes(request[..4].try_into().unwrap()) as usize + 4 - request.len();
                stream.read_exact(&mut vec![0; padding]).ok();
                if padding > 0 && answers.lock().unwrap().has_small_mtu {
                    unanswered.push(stream);
                    continue;
                }
            }
            let request = String::from_utf8_lossy(&request);
            // The script may have given up.
            stream.write_all(&reply(&answers.lock().unwrap(), &request)).ok();
        }
    });
    port
}

fn request(stream: &mut TcpStream) -> Vec<u8> {
    let (mut request, mut byte) = (Vec::new(), [0]);
    let ends: [&[u8]; 4] = [API_VERSIONS, b"\r\n\r\n", b"srvr\n", b"DONE\xff\xff\xff\xf5"];
    while !ends.iter().any(|end| request.ends_with(end)) && stream.read_exact(&mut byte).is_ok() {
        request.extend(byte);
    }
    request
}

fn reply(answers: &Answers, request: &str) -> Vec<u8> {
    let body = match request.strip_prefix("GET ").and_then(|rest| rest.split(' ').next()) {
        None if request == "srvr\n" => return answers.srvr.clone().into_bytes(),
        None if request.ends_with("cpgen") => return b"ApiVersions".to_vec(),
        None => return answers.znodes.clone(),
        Some(path) if answers.ignored.iter().any(|start| path.starts_with(start)) => return Vec::new(),
        Some("/metrics") => answers.metrics.clone(),
        Some("/connectors?expand=status") => answers.connectors.to_string(),
        Some(path) => jolokia(answers, path).to_string(),
    };
    format!("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n{body}", body.len()).into_bytes()
}

fn jolokia(answers: &Answers, path: &str) -> Value {
    let pattern = path.strip_prefix("/jolokia/read/").unwrap().split(",*/Value").next().unwrap();
    let (domain, keys) = pattern.split_once(':').unwrap();
    if domain == "kafka.cpgen" && !answers.windows.is_empty() {
        return json!({ "status": 200, "value": answers.windows });
    }
    let fits = |key: &str, pattern: &str| match pattern.split_once('*') {
        Some((start, end)) => key.starts_with(start) && key.ends_with(end),
        None => key == pattern,
    };
    let matches = |name: &str| {
        let (own_domain, own_keys) = name.split_once(':').unwrap();
        own_domain == domain && keys.split(',').all(|key| own_keys.split(',').any(|own| fits(own, key)))
    };
    let found = answers.mbeans.iter().filter(|(name, _)| matches(name));
    let found: Map<String, Value> = found.map(|(name, value)| (name.clone(), json!({ "Value": value }))).collect();
    if found.is_empty() {
        json!({ "status": 404, "error": "no MBean" })
    } else {
        json!({ "status": 200, "value": found })
    }
}

/// Returns a port on which nothing listens until the tests end: the local end of a connection.
pub fn closed_port() -> u16 {
    let listener = Box::leak(Box::new(TcpListener::bind("127.0.0.1:0").unwrap()));
    Box::leak(Box::new(TcpStream::connect(listener.local_addr().unwrap()).unwrap())).local_addr().unwrap().port()
}
