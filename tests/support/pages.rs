//! The pages of the documentation, and the code blocks on them.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use super::binary::project;
use super::excerpt::Excerpt;

/// `README.md`, or a page in `docs/`.
pub struct Page {
    /// Its path in the project.
    pub path: PathBuf,
    pub text: String,
}

/// A fenced code block.
pub struct Block<'a> {
    pub language: &'a str,
    pub text: String,
    /// True if its commands talk to servers that only Confluent's images have.
    pub needs_images: bool,
}

/// Returns all pages.
pub fn pages() -> Vec<Page> {
    let mut folders = vec![PathBuf::from("docs")];
    let mut paths = vec![PathBuf::from("README.md")];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(project("").join(&folder)).expect("a folder") {
            let name = folder.join(entry.expect("an entry").file_name());
            if project("").join(&name).is_dir() {
                folders.push(name);
            } else if name.extension().is_some_and(|ending| ending == "md") {
                paths.push(name);
            }
        }
    }
    paths.sort();
    let read = |path: PathBuf| Page { text: fs::read_to_string(project("").join(&path)).expect("a page"), path };
    paths.into_iter().map(read).collect()
}

impl Page {
    /// Makes `folder` an empty place for the commands of the page. Those that run in a clone of the project find its values.
    pub fn prepare(&self, folder: &Path) {
        let _ = fs::remove_dir_all(folder);
        fs::create_dir_all(folder).expect("a folder");
        if self.text.contains("-f values/") {
            symlink(project("values"), folder.join("values")).expect("a link");
        }
    }

    /// True if a test writes the page from the code.
    pub fn is_generated(&self) -> bool {
        self.text.starts_with("<!-- Written by")
    }

    pub fn blocks(&self) -> Vec<Block<'_>> {
        let mut blocks = Vec::new();
        let (mut lines, mut before) = (self.text.lines(), "");
        while let Some(line) = lines.next() {
            if let Some(language) = line.strip_prefix("```") {
                let text: Vec<&str> = lines.by_ref().take_while(|line| !line.starts_with("```")).collect();
                let needs_images = before == "<!-- needs Confluent's images -->";
                blocks.push(Block { language, text: text.join("\n") + "\n", needs_images });
            }
            before = line;
        }
        blocks
    }

    /// Returns the files of the pictures that the commands of the page draw. Those in other folders come from elsewhere.
    pub fn pictures(&self) -> impl Iterator<Item = &str> {
        let pictures = self.prose().filter_map(|line| line.strip_prefix("!["));
        pictures.filter_map(|line| line.split("](").nth(1)?.strip_suffix(')')).filter(|file| !file.contains('/'))
    }

    /// Returns the lines outside of code blocks.
    pub fn prose(&self) -> impl Iterator<Item = &str> {
        let mut in_block = false;
        self.text.lines().filter(move |line| {
            let is_fence = line.starts_with("```");
            in_block ^= is_fence;
            !in_block && !is_fence
        })
    }
}

impl Block<'_> {
    /// Writes a file that a page shows. Its first line has the name: `# orders.yaml`, or `// order.avsc`.
    pub fn write(&self, folder: &Path) {
        let start = match self.language {
            "yaml" | "properties" => "# ",
            "json" => "// ",
            _ => return,
        };
        let name = self.text.lines().next().and_then(|line| line.strip_prefix(start));
        if let Some(name) = name.filter(|name| !name.contains(' ')) {
            let path = folder.join(name);
            fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
            fs::write(path, &self.text).expect("an example file");
        }
    }

    /// Returns each command of a `console` block with the output that the page shows. A command goes on after a `\` at the
    /// end of a line.
    pub fn commands(&self) -> Vec<(String, String)> {
        let mut commands: Vec<(String, String)> = Vec::new();
        let mut goes_on = false;
        for line in self.text.lines() {
            if let Some(command) = line.strip_prefix("$ ") {
                commands.push((command.to_owned(), String::new()));
            } else if let Some((command, output)) = commands.last_mut() {
                let target = if goes_on { command } else { output };
                *target += &format!("{}{line}", if goes_on || !target.is_empty() { "\n" } else { "" });
            }
            goes_on = line.ends_with('\\') && (goes_on || line.starts_with("$ "));
        }
        commands
    }
}

/// Returns the kinds in the documented command that prunes: `apps/v1/Deployment`.
pub fn pruned_kinds() -> Vec<String> {
    let command = Excerpt::PRUNE.text().unwrap();
    let (_, list) = command.split_once("kinds='").expect("the page has the list");
    list.split('\'').next().expect("the list").split_whitespace().map(str::to_owned).collect()
}
