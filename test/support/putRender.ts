import type { RenderOwner } from '../../apply/stored/renderSecrets.ts';
import { SecretStore } from '../../controller/store/secrets.ts';
import { KubeClient } from '../../kube/client.ts';
import { connect, loadConfig } from '../../kube/config/config.ts';
import type { Transport } from '../../kube/transport/transport.ts';
import { renderOf } from './randomRender.ts';

/**
 * Stores a render, and is killed (SIGKILL) when it has sent the given number of chunks. Its arguments are the kubeconfig,
 * the owner and that number, and it reads the text of the render from stdin.
 */
const [kubeconfig = '', owner = '', chunks = ''] = process.argv.slice(2);
let text = '';
for await (const chunk of process.stdin) text += String(chunk);
const connected = connect(await loadConfig({ kubeconfig }), { userAgent: 'convoy/test (put)' });
let sent = 0;
const transport: Transport = {
  request: (request) => {
    if (request.method !== 'GET' && sent++ === Number(chunks)) process.kill(process.pid, 'SIGKILL');
    return connected.request(request);
  },
  stream: (request) => connected.stream(request),
  close: () => connected.close(),
};
await new SecretStore(new KubeClient(transport)).put(JSON.parse(owner) as RenderOwner, renderOf(text));
await transport.close();
