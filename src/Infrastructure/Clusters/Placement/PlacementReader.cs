using System.Net;
using System.Text.Json;
using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Lists nodes, volumes and pods. It holds one page at a time, and the health's requests get their turn between two.</summary>
internal sealed class PlacementReader(ClusterApi api, Cluster cluster, Redactor redactor, TimeProvider time)
{
    private const int PageSize = 250;

    // Kubernetes supports 150,000 pods.
    private const int MaxPages = 600;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    public async Task<PodPlacement> ReadAsync(bool withPods, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        var tally = new PlacementTally(new KeptNames(cluster.Spec, redactor));
        try
        {
            await ListAsync<PlacementNode>("nodes", tally.Add, cancellation.Token);
            await ListAsync<PlacementVolume>("persistentvolumes", tally.Add, cancellation.Token);
            if (withPods)
            {
                await ListAsync<PlacementPod>("pods", tally.Add, cancellation.Token);
            }

            return tally.Result();
        }
        catch (Exception e) when (timeout.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            throw new HostUnreachableException(cluster.Name, PlacementMessages.TimedOut(Timeout.TotalSeconds), e);
        }
    }

    // With resourceVersion=0, the API server would ignore the limit. With a field selector, one page could search all objects.
    private async Task ListAsync<T>(string resource, Action<T> add, CancellationToken cancellationToken)
    {
        var next = "";
        for (var number = 0; number < MaxPages; number++)
        {
            var path = $"/api/v1/{resource}?limit={PageSize}&continue={Uri.EscapeDataString(next)}";
            var (master, page, refusal) = await api.RequestAsync(
                cluster,
                (connection, token) => GetAsync<T>(connection, path, token),
                cancellationToken
            );
            if (page is null)
            {
                throw new HostUnreachableException(master, PlacementMessages.NotListed(master, resource, refusal!), responded: true);
            }

            next = HostAnswer.Read(master, PlacementMessages.Lists, () =>
            {
                page.Items?.ForEach(add);
                return page.Metadata?.Continue ?? "";
            });
            if (next.Length == 0)
            {
                return;
            }
        }

        throw new HostAnswerException(cluster.Name, PlacementMessages.Lists, PlacementMessages.TooLarge);
    }

    private static async Task<(string Master, Page<T>? Page, Message? Refusal)> GetAsync<T>(
        ClusterConnection connection,
        string path,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (connection.Master, await connection.Client.GetAsync<Page<T>>(path, cancellationToken), null);
        }
        catch (Exception e) when (e is HttpRequestException { StatusCode: < HttpStatusCode.InternalServerError } or JsonException)
        {
            // The other masters would say the same, and the connection still works.
            return (connection.Master, null, ClusterApi.Reason(e));
        }
    }

    internal sealed record Page<T>(PageMetadata? Metadata, List<T>? Items);

    internal sealed record PageMetadata(string? Continue);
}
