using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Controls;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Hosts;

/// <summary>The dialogs that prepare hosts for use.</summary>
internal static class HostDialogs
{
    /// <summary>
    /// Adds hosts to the inventory, and then shows their keys for approval. If lines of the list were refused, the dialog opens again with
    /// them.
    /// </summary>
    /// <param name="dialogs">The page's dialogs.</param>
    /// <param name="text">The initial text of the list, or null.</param>
    /// <param name="added">Called when the hosts are in the inventory, before their keys are approved.</param>
    /// <returns>Roles and CIDRs of the list.</returns>
    public static async Task<ListedCluster> AddHostsAsync(this IDialogService dialogs, string? text, Func<Task> added)
    {
        Host? previous = null;
        ListedCluster cluster = new([]);
        do
        {
            var parameters = new DialogParameters<AddHostsDialog> { { d => d.Text, text }, { d => d.Previous, previous } };
            var dialog = await dialogs.ShowAsync<AddHostsDialog>(
                T("Add hosts"),
                parameters,
                new DialogOptions { MaxWidth = MaxWidth.Medium, FullWidth = true }
            );
            if (await dialog.Result is not { Canceled: false, Data: AddedHosts result })
            {
                break;
            }

            await added();
            await dialogs.ApproveKeysAsync(result.Hosts);
            (text, previous, cluster) = (result.Rest, result.Hosts[0], cluster.And(result.Cluster));
        } while (text.Length > 0);

        return cluster;
    }

    /// <summary>Adds and removes labels.</summary>
    public static async Task LabelHostsAsync(this IDialogService dialogs, IReadOnlyList<Host> hosts)
    {
        var parameters = new DialogParameters<LabelDialog> { { d => d.Hosts, hosts } };
        var dialog = await dialogs.ShowAsync<LabelDialog>(T("Labels of {0}", Show.Hosts(hosts.Select(h => h.Name))), parameters);
        await dialog.Result;
    }

    /// <summary>Shows the keys that are not approved, and reads the facts of the other hosts.</summary>
    public static async Task PrepareAsync(
        this IDialogService dialogs,
        IReadOnlyList<Host> hosts,
        HostService service,
        CancellationToken cancellationToken
    )
    {
        await Task.WhenAll(hosts.Where(h => h.TrustedKey is not null).Select(h => service.ProbeAsync(h.Id, cancellationToken)));
        if (hosts.Where(h => h.TrustedKey is null).ToList() is [_, ..] unknown)
        {
            await dialogs.ApproveKeysAsync(unknown);
        }
    }

    /// <summary>Shows host keys for approval.</summary>
    public static async Task ApproveKeysAsync(this IDialogService dialogs, IReadOnlyList<Host> hosts)
    {
        var parameters = new DialogParameters<ApproveKeysDialog> { { d => d.Hosts, hosts } };
        var dialog = await dialogs.ShowAsync<ApproveKeysDialog>(T("Approve host keys"), parameters, Dialogs.Wide);
        await dialog.Result;
    }
}
