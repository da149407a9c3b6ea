using ClusterPanel.Core;
using ClusterPanel.Web.Components.Pages.Hosts;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;

namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

public sealed partial class KubeadmConfigurationField
{
    /// <summary>Name of the field in errors.</summary>
    public const string Field = "kubeadmConfiguration";

    private const string Example = """
        apiVersion: kubeadm.k8s.io/v1beta3
        kind: ClusterConfiguration
        apiServer:
          extraArgs:
            event-ttl: 12h
        """;

    private string? _error;

    [Parameter, EditorRequired]
    public required CreateClusterModel Model { get; set; }

    private string? Text
    {
        get => Model.Request.Settings.KubeadmConfiguration;
        set => Model.Request.Settings = Model.Request.Settings with { KubeadmConfiguration = value };
    }

    private async Task ReadFileAsync(InputFileChangeEventArgs e)
    {
        if (e.FileCount == 0)
        {
            return;
        }

        _error = null;
        try
        {
            Text = await HostListFile.ReadAsync(e.File, "Choose one that has only the configuration.");
        }
        catch (InvalidInputException problem)
        {
            _error = problem.Message;
        }
    }
}
