using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>
/// An open connection to a cluster's API: a session to a master, a client, and its forwarded port, unless the master forbids forwarding.
/// </summary>
internal sealed class ClusterConnection(
    string master,
    AdminKubeconfig kubeconfig,
    IHostSession session,
    IPortForward? forward,
    ApiClient client
) : IAsyncDisposable
{
    public string Master => master;

    public AdminKubeconfig Kubeconfig => kubeconfig;

    public ApiClient Client => client;

    public async ValueTask DisposeAsync()
    {
        client.Dispose();
        if (forward is not null)
        {
            await forward.DisposeAsync();
        }

        await session.DisposeAsync();
    }
}
