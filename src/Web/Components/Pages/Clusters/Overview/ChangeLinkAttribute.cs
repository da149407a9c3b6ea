using ClusterPanel.Core.Engine;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>Adds a link to this page to a panel of the cluster's page (<see cref="ChangeLinks"/>).</summary>
/// <param name="panel">The component that shows the link.</param>
/// <param name="kind">The kind of change that the page starts. Its title is the link's text.</param>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class ChangeLinkAttribute(Type panel, DeploymentKind kind) : Attribute
{
    public Type Panel => panel;

    public DeploymentKind Kind => kind;

    public string? Icon { get; set; }
}
