// A browser runs no module in a page that was opened as a file, so this is a classic script.

if (location.protocol === 'file:') {
  document.getElementById('loading').textContent = 'The studio needs a web server, and cannot run from a file. ' +
    'Run “lockcheck studio”, or serve this folder, for example with “python3 -m http.server”.';
}
