namespace ClusterPanel.Web.Components.Pages.Clusters.Create;

/// <summary>What a draft does not keep, because it can contain secrets.</summary>
[Flags]
internal enum Omitted
{
    None = 0,
    Login = 1,
    Lines = 2,
    Hosts = Login | Lines,
    Kubeadm = 4,
    Patches = 8,
    Files = 16,
    Registries = 32,
    Proxy = 64,
}
