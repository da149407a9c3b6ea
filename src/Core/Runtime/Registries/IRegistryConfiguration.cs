using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Runtime;

/// <summary>How a container runtime learns about registries.</summary>
internal interface IRegistryConfiguration
{
    /// <summary>What can restart in a change.</summary>
    Message Restarts { get; }

    /// <summary>The name under which the login of a registry is looked up.</summary>
    string Server(Registry registry);

    /// <summary>What the runtime cannot do of valid settings.</summary>
    IEnumerable<Message> Check(IReadOnlyList<Registry> registries);

    /// <summary>A script with the function <c>configure</c>, as <c>registry-functions.sh</c> describes it.</summary>
    string Functions(IReadOnlyList<Registry> registries);
}
