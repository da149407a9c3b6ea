namespace ClusterPanel.Core.Engine;

/// <summary>The title of a kind of deployment, and whether it keeps the cluster's spec.</summary>
/// <param name="title">The title without a cluster: "Add nodes".</param>
/// <param name="preposition">The word between the title and the cluster's name: "to". Empty if there is none.</param>
[AttributeUsage(AttributeTargets.Field)]
internal sealed class DeploymentTitleAttribute(string title, string preposition = "of") : Attribute
{
    public string Title => title;

    public string Preposition => preposition;

    /// <summary>True if the cluster has the same spec afterwards, so that plans of waiting deployments stay valid.</summary>
    public bool KeepsSpec { get; set; }
}
