area: network
causes:
  season-label:
    lesson: service-selector
    skills: [services]
    subject: Service/<namespace>/<seller>
    draw: { season: [1.10, 007] }
    log: { es: "<seller>: temporada <season>" }
    breaks: k set selector service <seller> app=<seller>-<season>
    look: k get service <seller> -o wide
    shows: <seller>-<season>
    es: El Service `<seller>` seleccionaba `app=<seller>-<season>`, que ningún pod tiene.
    cure: [k set selector service <seller> app=<seller>]
