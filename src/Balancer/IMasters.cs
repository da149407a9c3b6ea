namespace ClusterPanel.Balancer;

/// <summary>Asks masters whether they are ready.</summary>
internal interface IMasters
{
    /// <summary>Asks all masters at once. Waits for their responses, but not long, and not for masters that have failed.</summary>
    void Ask(List<string> masters);

    /// <summary>Asks some of them again, a moment later.</summary>
    void AskAgain(List<string> masters);

    /// <summary>The HTTP status of the last response, or 0 if the master has failed to respond.</summary>
    int Code(string master);

    /// <summary>True if the master responds late or rejects requests because it has too many, or did so a moment ago.</summary>
    bool IsBusy(string master);

    /// <summary>True if the master's response is missing for much longer than it usually takes.</summary>
    bool IsOverdue(string master);
}
